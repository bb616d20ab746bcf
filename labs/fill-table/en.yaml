title: Calculate downtime per quarter
intro: The four availability classes limit the downtime per year, but your customer’s contract measures it per quarter. Work out the limits for a quarter, which has {quarter} h.
onHardware: Whenever somebody promises an availability, ask over what period it is measured, and whether maintenance counts as downtime.
steps:
  table:
    title: Calculate the allowed downtime
    task: Calculate the downtime that each of the four classes allows. You may round by up to one per cent. Check the unit of each field.
    hints:
      - Downtime = (100 % − availability) · {quarter} h
      - "Work in hours first, then convert: times 60 for minutes, times 60 again for seconds."
    questions:
      row-h-99.5:
        question: How much downtime does {target1} % allow per quarter?
        why: Multiply the share that is missing from 100 % by {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: That is ten times too little. Count the nines again.
      row-h-99.9:
        question: How much downtime does {target2} % allow per quarter?
        why: Multiply the share that is missing from 100 % by {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: That is ten times too little. Count the nines again.
      row-min-99.99:
        question: How much downtime does {target3} % allow per quarter?
        why: Multiply the share that is missing from 100 % by {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: That is ten times too little. Count the nines again.
      row-s-99.999:
        question: How much downtime does {target4} % allow per quarter?
        why: Multiply the share that is missing from 100 % by {quarter} h.
        errors:
          year: That is for a whole year.
          month: That is for a month.
          extra-nine: That is ten times too little. Count the nines again.
    done: These are a quarter of the annual figures, so a single outage may also last only a quarter as long.
  outage:
    title: Calculate the achieved availability
    task: The contract promises 99.99 %, and the service was down for half an hour this quarter. Calculate the availability as a percentage with three decimals.
    hints:
      - Availability = 1 − 0.5 h / {quarter} h
    questions:
      reached:
        question: What availability did the service reach this quarter?
        why: Half an hour is more than the promised 99.99 % allows in a quarter.
        errors:
          year: That is for a whole year.
    done: The same outage would still meet a 99.99 % target measured per year.
