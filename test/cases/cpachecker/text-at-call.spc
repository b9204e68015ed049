// Counts statements by their text.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH "f(1);" || MATCH [x=f\\(a\\[[0-9\]\\\]\\);] -> DO n = n + 1 GOTO S;
END AUTOMATON
