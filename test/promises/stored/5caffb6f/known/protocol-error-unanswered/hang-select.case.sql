-- goldeneye case 1
-- finding: GE-2488aeef   oracle: robustness   kind: hang
-- known: https://example.org/protocol-error-unanswered
-- reason: the mutant protocol-error-unanswered
-- applies: profile=lab
-- match: oracle=robustness kind=hang skeleton="SELECT INTEGER" types="INTEGER" shows="the invalid message bind-too-few-parameters gets no response"
-- answers: 0ebb86de6940
-- @session a
-- @protocol invalid bind-too-few-parameters
SELECT 1;
