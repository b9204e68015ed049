- entry_type: "invariant_set"
  metadata:
    format_version: "2.0"
    uuid: "e1a7118b-c5c2-4af8-8e8f-5aa248f965b9"
    creation_time: "2027-01-05T19:56:57Z"
    producer:
      name: "TransVer"
      version: "1.0.0"
    task:
      input_files:
        - "count.c"
      input_file_hashes:
        "count.c": "704cd74f41496fad04a3f10f1c0b1e3f91a17724f8287af5c2a88766c812dcc2"
      specification: "CHECK( init(main()), LTL(G ! call(reach_error())) )"
      data_model: "LP64"
      language: "C"
  content:
  - invariant:
      type: "loop_invariant"
      location:
        file_name: "count.c"
        line: 7
        column: 3
        function: "main"
      value: "twice == 2 * i"
      format: "c_expression"
  - invariant:
      type: "loop_invariant"
      location:
        file_name: "count.c"
        line: 7
        column: 3
        function: "main"
      value: "i <= n"
      format: "c_expression"
