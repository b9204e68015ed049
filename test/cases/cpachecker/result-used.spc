// Counts the calls of f whose result is used, and is their argument and one.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {$1 = f($2)} -> ASSUME {$1 == $2 + 1} DO n = n + 1 GOTO S;
END AUTOMATON
