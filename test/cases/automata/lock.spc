// A lock is taken and given back in turn, and not held at the end.
OBSERVER AUTOMATON Lock

INITIAL STATE Free;

STATE USEFIRST Free :
  MATCH {lock($?)}   || MATCH {$? = lock($?)}   -> GOTO Held;
  MATCH {unlock($?)} || MATCH {$? = unlock($?)} -> ERROR("unlock without lock");

STATE USEFIRST Held :
  MATCH {lock($?)}   || MATCH {$? = lock($?)}   -> ERROR("double lock");
  MATCH {unlock($?)} || MATCH {$? = unlock($?)} -> GOTO Free;
  MATCH EXIT -> ERROR("held at the end");

END AUTOMATON
