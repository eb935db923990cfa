claims:
  watch:
    - { claim: watch-fan-out/a-line-of-json }
  plugins:
    - { claim: filter/first-refusal }
    - { claim: score/points }
  binding:
    - { claim: bind/never-calls }
    - { claim: bind/a-write-like-any-other }
  pending:
    - { claim: filter/none-left }
