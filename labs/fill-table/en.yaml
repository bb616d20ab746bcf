title: Calculate downtime per quarter
intro: Your customer measures availability per quarter. A quarter has {quarter} h.
onHardware: With every promise, ask for the period, and whether maintenance counts.
steps:
  table:
    title: Calculate the allowed downtime
    task: Calculate the downtime for four availability targets, to within one per cent. Check the unit of each field.
    hints:
      - (1 − A) · {quarter} h
      - "Work in hours first, then convert: times 60 for minutes, times 60 again for seconds."
    questions:
      row-h-99.5:
        question: How much downtime does {target1} % allow per quarter?
        why: The missing share times {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: One nine too many.
      row-h-99.9:
        question: How much downtime does {target2} % allow per quarter?
        why: The missing share times {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: One nine too many.
      row-min-99.99:
        question: How much downtime does {target3} % allow per quarter?
        why: The missing share times {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: One nine too many.
      row-s-99.999:
        question: How much downtime does {target4} % allow per quarter?
        why: The missing share times {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: One nine too many.
    done: These are a quarter of the annual figures, which also limits the length of a single outage.
  outage:
    title: Calculate the achieved availability
    task: The service was down for half an hour this quarter. Calculate the availability as a percentage with three decimals.
    hints:
      - 1 − 0.5 / {quarter}
    questions:
      reached:
        question: What availability does the report show?
        why: That misses the 99.99 %.
        errors:
          year: That is for a whole year.
    done: The same outage would still meet a 99.99 % target measured per year.
