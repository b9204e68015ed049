// Counts labels, and 10 for a call of srand.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {srand($?)} -> DO n = n + 10 GOTO S;
  MATCH LABEL "a" || MATCH LABEL [b|c] -> DO n = n + 1 GOTO S;
END AUTOMATON
