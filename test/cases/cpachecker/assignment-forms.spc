// Counts what adds 1 to x, 10 for what takes 2 from it, and 100 for what else assigns it.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {x = x + $1} -> ASSUME {$1 == 1} DO n = n + 1 GOTO S;
  MATCH {x -= 2} -> DO n = n + 10 GOTO S;
  MATCH {x = $?} -> DO n = n + 100 GOTO S;
END AUTOMATON
