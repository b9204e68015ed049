// Counts the calls of f in inner, 10 for one elsewhere, and 100 for the label.
// seen(n) ends the path unless the count is n, so the error shows that all counts are right.
CONTROL AUTOMATON Count
LOCAL int n = 0;
INITIAL STATE S;
STATE USEFIRST S :
  MATCH {seen($1)} -> ASSUME {$$n == $1} GOTO S;
  MATCH {done()} -> ERROR("all as said");
  MATCH {$? = f($?)} && !CHECK(location, "functionName==inner") -> DO n = n + 10 GOTO S;
  CHECK(location("functionname == inner")) && MATCH {$? = f($?)} -> PRINTONCE "in $line" DO n = n + 1 GOTO S;
  CHECK(location, "label==here") -> DO n = n + 100 GOTO S;
END AUTOMATON
