title: Improve the weakest link
intro: "A service depends on four components: line 99.5 %, router 99.95 %, server 99.9 % and application 99.9 %. If any one fails, the service is down."
onHardware: "Your chain is longer: power, cooling, DNS, certificates. Check which link caused each of your recent outages."
steps:
  chain:
    title: Calculate the chain
    task: Calculate the overall availability to two decimals, by hand or with the block diagram on this page.
    hints:
      - 0.995 · 0.9995 · …
    questions:
      a:
        question: What is the availability of the chain?
        why: In series, they are multiplied.
        errors:
          weakest: That is only the weakest link. The chain is weaker.
          mean: That is the mean.
    done: As long as the downtimes are small, adding them up gives almost the same result.
  line:
    title: Add a second line
    task: A second, independent line is added, also at 99.5 %. Either one is enough. Calculate the downtime of the pair.
    hints:
      - "Both are missing: (1 − A) · (1 − A)."
      - (1 − A) · (1 − A) · 8,760 · 60 min
    questions:
      pair:
        question: How long per year are both lines down at once?
        why: 0.005 · 0.005 of a year.
        errors:
          one-line: That is how long one of them is missing.
          halved: The unavailabilities are multiplied, not halved.
    done: This ignores common causes. If both lines share a trench, one excavator can cut them both.
  offer:
    title: Choose the best offer
    task: Start from the original chain and choose one of three offers. Assume that 5 % of server failures would hit both servers.
    hints:
      - Redundancy removes almost all of a component’s downtime. Compare (1 − A) · 8,760 h / price.
    questions:
      best:
        question: Which offer saves the most downtime per euro?
        options:
          router:
            text: A second router, €300
            why: That saves about {router} h a year.
          line:
            text: A second line by another provider, €1,200
            why: That saves about {line} h a year.
          server:
            text: A second server, €5,000
            why: That saves about {server} h a year.
    done: Weigh the downtime saved against the price. A second server can still be worthwhile to protect data.
