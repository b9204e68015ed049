<?xml version="1.0"?>
<!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 2.3//EN" "https://www.sosy-lab.org/benchexec/benchmark-2.3.dtd">
<!-- Runs transver check with SV-COMP's limits. Put the directory sv-benchmarks next to this file, or adjust the paths. -->
<benchmark tool="toolinfo.transver" timelimit="15 min" hardtimelimit="16 min" memlimit="15 GB" cpuCores="4">
  <resultfiles>**/witness.*</resultfiles>
  <rundefinition name="auto"/>
  <tasks name="unreach-call">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/unreach-call.prp</propertyfile>
  </tasks>
  <tasks name="no-overflow">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/no-overflow.prp</propertyfile>
  </tasks>
  <tasks name="termination">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/termination.prp</propertyfile>
  </tasks>
  <tasks name="valid-memsafety">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/valid-memsafety.prp</propertyfile>
  </tasks>
  <tasks name="valid-memcleanup">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/valid-memcleanup.prp</propertyfile>
  </tasks>
  <tasks name="no-data-race">
    <include>sv-benchmarks/c/*/*.yml</include>
    <propertyfile>sv-benchmarks/c/properties/no-data-race.prp</propertyfile>
  </tasks>
  <columns>
    <column title="engine">engine</column>
  </columns>
</benchmark>
