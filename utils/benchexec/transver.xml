<?xml version="1.0"?>
<!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 2.3//EN" "https://www.sosy-lab.org/benchexec/benchmark-2.3.dtd">
<!-- Runs transver check on SV-COMP tasks. Put the task sets next to this file, or adjust their paths. -->
<benchmark tool="toolinfo.transver" timelimit="300 s" hardtimelimit="330 s" memlimit="8 GB" cpuCores="2">
  <rundefinition name="auto">
    <option name="--engine">auto</option>
  </rundefinition>
  <rundefinition name="cbmc">
    <option name="--engine">cbmc</option>
  </rundefinition>
  <tasks name="termination">
    <includesfile>sets/Termination-MainControlFlow.set</includesfile>
    <propertyfile>properties/termination.prp</propertyfile>
  </tasks>
  <tasks name="no-overflow">
    <includesfile>sets/NoOverflows-Main.set</includesfile>
    <propertyfile>properties/no-overflow.prp</propertyfile>
  </tasks>
</benchmark>
