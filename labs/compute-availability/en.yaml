title: Compare the availability of two offers
intro: A server runs for two years on average, that is {mttf} h, and is then down for {mttr} h. Paper or a calculator will do.
onHardware: "Your MTTF and MTTR are in your tickets: count the failures in recent years, and measure each until the service responded again."
steps:
  now:
    title: Calculate the availability
    task: Calculate the availability from the mean time to failure (MTTF) and to repair (MTTR), as a percentage with three decimals.
    hints:
      - A = MTTF / (MTTF + MTTR)
      - Downtime per year = (1 − A) · {year} h
    questions:
      a:
        question: What is the availability?
        why: "{mttf} / {cycle}."
        errors:
          fraction: The fraction is right. Enter it as a percentage.
          unavailability: That is the unavailability.
      year:
        question: How long is the server down in an average year?
        why: Half a failure a year.
        errors:
          one-outage: That is the length of one outage, but there is only one every two years.
    done: "This is an average: one year passes without a failure, and in the next the server is down for half a day."
  offers:
    title: Compare the offers
    task: Offer A doubles the MTTF. Offer B halves the MTTR with an on-site spare. Calculate both availabilities.
    hints:
      - "A: 2 · MTTF / (2 · MTTF + MTTR). B: MTTF / (MTTF + MTTR / 2)."
    questions:
      better:
        question: Which offer gives the higher availability?
        why: "Work out both: the number is the same."
        options:
          double-mttf: "A: twice the MTTF"
          half-mttr: "B: half the MTTR"
          same: Both the same
    done: Only the ratio matters, so choose by price. The spare part is usually cheaper.
  goal:
    title: Calculate the maximum MTTR
    task: Management wants 99.99 % with the same MTTF. Solve the formula for the MTTR.
    hints:
      - MTTR = MTTF · (1 − A) / A
    questions:
      mttr:
        question: How long may a recovery take at most?
        why: That is the budget of two years.
        errors:
          one-year: That is the budget of one year. The server only fails every two years.
    done: A technician who has to travel to the site cannot achieve that. A second node that takes over the service can.
