// What follows first() at once must be the assignment of abs's result.
CONTROL AUTOMATON Next
INITIAL STATE Start;
STATE USEFIRST Start :
  MATCH {first()} -> GOTO Waiting;
STATE USEFIRST Waiting :
  MATCH {$? = abs($?)} -> ERROR("it follows");
  true -> STOP;
END AUTOMATON
