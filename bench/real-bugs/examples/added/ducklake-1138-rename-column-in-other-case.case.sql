-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.books (Title VARCHAR);
ALTER TABLE ${db:lake}.main.books RENAME COLUMN title TO heading;
SELECT count(heading) FROM ${db:lake}.main.books;
