/** PostgreSQL's log keywords in all its languages, from src/backend/po/ of versions 15 and 18. */
const WORDS = {
  /** `statement: SELECT 1` */
  statement: `
    statement|Anweisung|sentencia|instruction|perintah|istruzione|文|ოპერატორი|გამოსახულება|
    명령 구문|wyrażenie|comando|оператор|sats|komut|语句|陳述式
  `,
  /** `execute S_1: SELECT 1` */
  execute: `
    execute|Ausführen|ejecutar|exécute|menjalankan|esecuzione di|実行|გაშვება|쿼리실행|wykonanie|
    executar|выполнение|kör|виконувати|执行|執行
  `,
  /** `execute fetch from S_1/C_2: SELECT 1` */
  fetch: `
    execute fetch from|Ausführen Fetch von|ejecutar fetch desde|exécute fetch à partir de|
    menjalankan 'fetch' dari|esecuzione di fetch da|取り出し実行|자료뽑기|wykonanie pobrania z|
    executar busca de|выборка из|kör hämtning från|виконати витягнення з|执行提取，来源为|
    执行FETCH操作|執行擷取，來源為
  `,
  /** `fastpath function call: "lo_open" (OID 952)` */
  fastpath: `
    fastpath function call|Fastpath-Funktionsaufruf|llamada a función fastpath|
    appel de fonction fastpath|pemanggilan fungsi fastpath|chiamata funzione fastpath|
    近道関数呼び出し|ファストパス関数呼び出し|fastpath 함수 호출|wywołanie funkcji fastpath|
    chamada fastpath de função|вызов функции (через fastpath)|fastpath funktionsanrop|
    fastpath function çağırımı|виклик функції fastpath|fastpath 函数调用|快捷路径函数调用|快速路经的函数调用|
    快速路徑函式呼叫
  `,
  /** `duration: 1.5 ms` */
  duration: `
    duration|Dauer|duración|durée|durasi|durata|期間|ხანგრძლივობა|실행시간|수행시간|czas trwania|
    duração|продолжительность|varaktighet|süre|тривалість|耗时|执行时间|持續時間
  `,
  /** `connection received: host=10.0.0.1 port=5432` */
  received: `
    connection received|Verbindung empfangen|conexión recibida|connexion reçue|
    koneksi yang diteruma|koneksi yang diterima|connessione ricevuta|接続を受け付けました|
    შემოსული დაკავშირება|접속 수락|odebrano połączenie|conexão recebida|принято подключение|
    ansluting mottagen|bağlantı alındı|з'єднання отримано|已接收到连接|連線已接收
  `,
  /** `connection authorized: user=me database=shop` */
  authorized: `
    connection authorized|Verbindung autorisiert|conexión autorizada|connexion autorisée|
    connessione autorizzata|接続の認証完了|შეერთება ავტორიზებულია|연결 인증|conexão autorizada|
    подключение авторизовано|anslutning auktoriserad|підключення авторизовано|连接已授权|連線已授權
  `,
  /** The LOG severity, which logged statements have. */
  log: `LOG|ჟურნალი|로그|DZIENNIK|СООБЩЕНИЕ|LOGG|ЗАПИСУВАННЯ|日志|日誌`,
  notice: `
    DEBUG|INFO|NOTICE|WARNING|HINWEIS|WARNUNG|ATTENTION|PERINGATAN|NOTIFICA|ATTENZIONE|
    გამართვა|ინფორმაცია|გაფრთხილება|디버그|정보|알림|경고|INFORMACJA|UWAGA|OSTRZEŻENIE|DEPURAÇÃO|
    NOTA|AVISO|ОТЛАДКА|ИНФОРМАЦИЯ|ЗАМЕЧАНИЕ|ПРЕДУПРЕЖДЕНИЕ|NOTIS|VARNING|BİLGİ|NOT|UYARI|
    НАЛАГОДЖЕННЯ|ІНФОРМАЦІЯ|ПОВІДОМЛЕННЯ|ПОПЕРЕДЖЕННЯ|调试|信息|注意|警告|除錯|資訊
  `,
  error: `
    ERROR|FATAL|PANIC|FEHLER|PANIK|ERREUR|ERRORE|FATALE|PANICO|შეცდომა|ფატალური|პანიკა|
    오류|치명적오류|손상|BŁĄD|KATASTROFALNY|PANIKA|ERRO|PÂNICO|ОШИБКА|ВАЖНО|ПАНИКА|FEL|FATALT|
    HATA|ÖLÜMCÜL (FATAL)|KRİTİK|ПОМИЛКА|ФАТАЛЬНО|ПАНІКА|错误|致命错误|灾难性错误|比致命错误还过分的错误|錯誤|
    致命錯誤|嚴重錯誤
  `,
  /** The labels of an entry's secondary lines. Their text follows after two spaces. */
  detail: `
    DETAIL|DETALLE|DÉTAIL|DETIL|DETTAGLI|詳細|დეტალები|상세정보|SZCZEGÓŁY|DETALHE|ПОДРОБНОСТИ|
    DETALJ|AYRINTI|ВІДОМОСТІ|详情|详细信息|詳情
  `,
  context: `
    CONTEXT|ZUSAMMENHANG|CONTEXTO|CONTEXTE|KONTEKS|CONTESTO|文脈|კონტექსტი|내용|KONTEKST|
    КОНТЕКСТ|KONTEXT|ORTAM|上下文
  `,
  /** The statement that caused an error. */
  query: `
    STATEMENT|ANWEISUNG|SENTENCIA|INSTRUCTION|PERNYATAAN|ISTRUZIONE|文|ოპერატორი|명령 구문|
    WYRAŻENIE|COMANDO|ОПЕРАТОР|SATS|KOMUT|ІНСТРУКЦІЯ|语句|陳述式
  `,
  /** Labels of lines that are not needed. */
  remark: `
    HINT|QUERY|LOCATION|BACKTRACE|TIPP|ANFRAGE|ORT|CONSULTA|UBICACIÓN|ASTUCE|REQUÊTE|
    EMPLACEMENT|PILE D'APPEL|PETUNJUK|LOKASI|SUGGERIMENTO|POSIZIONE|ヒント|問い合わせ|場所|バックトレース|
    მინიშნება|მოთხოვნა|მდებარეობა|სტეკი|힌트|쿼리|위치|역추적|PODPOWIEDŹ|ZAPYTANIE|POZYCJA|DICA|
    LOCAL|ПОДСКАЗКА|ЗАПРОС|ПОЛОЖЕНИЕ|СТЕК|TIPS|FRÅGA|PLATS|İPUCU|SORGU|YER|УКАЗІВКА|
    ЗАПИТ|РОЗТАШУВАННЯ|ВІДСТЕЖУВАТИ|提示|查询|位置|回溯|查詢
  `,
} as const

export type Meaning = keyof typeof WORDS

/**
 * Lists all translations of a keyword, longest first, so that a regex alternative never shadows a
 * longer one.
 */
export function listKeywordTranslations(meaning: Meaning): readonly string[] {
  return WORDS[meaning]
    .split('|')
    .map((word) => word.trim())
    .toSorted((a, b) => b.length - a.length)
}

export function anyOf(...meanings: readonly Meaning[]): string {
  return meanings
    .flatMap(listKeywordTranslations)
    .toSorted((a, b) => b.length - a.length)
    .map(RegExp.escape)
    .join('|')
}
