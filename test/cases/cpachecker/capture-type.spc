// Counts the calls whose argument is wider than an int, and has only high bits.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {f($1)} -> ASSUME {$1 >> 32; $1 & $1} DO n = n + 1 GOTO S;
  MATCH {srand($1)} -> ASSUME {$1 + 0} DO n = n + 1 GOTO S;
END AUTOMATON
