// Counts the calls of f whose result is dropped, and those of abs, which has no body.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {f($?)} || MATCH {abs($?)} -> DO n = n + 1 GOTO S;
  MATCH {$? = f($?)} || MATCH {$? = abs($?)} -> GOTO S;
END AUTOMATON
