title: Improve the weakest link
intro: "Like the shop, another service depends on parts in series: an internet line (99.5 %), a router (99.95 %), a server (99.9 %) and an application (99.9 %). Find out which part is worth duplicating."
onHardware: Your own chain is longer, because it includes power, cooling, DNS and certificates. Check which part caused each of your recent outages.
steps:
  chain:
    title: Calculate the chain
    task: Calculate the availability of the whole service to two decimals. The block diagram starts with the shop’s chain. Change its blocks to check your result.
    hints:
      - "Multiply all four availabilities: 0.995 · 0.9995 · …"
    questions:
      a:
        question: What is the availability of the chain?
        why: For parts in series, you multiply the availabilities.
        errors:
          weakest: That is the weakest part alone. The whole chain is less available than that.
          mean: That is the average. Multiply the availabilities instead.
    done: As long as the parts are rarely down, you can simply add up their downtimes. The result is almost the same.
  line:
    title: Add a second line
    task: A second, independent line is added, also at 99.5 %. Either one is enough. Calculate the downtime of the pair.
    hints:
      - Each line is down for 0.5 % of the time. For parts in parallel, multiply these shares.
      - A year has 8,760 h, so calculate 0.005 · 0.005 · 8,760 · 60 min.
    questions:
      pair:
        question: How long per year are both lines down at once?
        why: Both are down for 0.5 % of 0.5 % of the year.
        errors:
          one-line: That is the downtime of a single line.
          halved: That is half the downtime of one line. Multiply the shares of time in which the two are down.
    done: This ignores common causes. If both lines share a trench, one excavator can cut them both.
  offer:
    title: Choose the best offer
    task: Start from the original chain and choose one of three offers. Assume that 5 % of the server’s downtime has a common cause, so a second server would not prevent it.
    hints:
      - Duplicating a part removes almost all of its downtime. So work out each part’s downtime per year, and divide it by the price.
    questions:
      best:
        question: Which offer saves the most downtime per euro?
        options:
          router:
            text: A second router, €300
            why: That saves about {router} h a year.
          line:
            text: A second line from another provider, €1,200
            why: That saves about {line} h a year.
          server:
            text: A second server, €5,000
            why: That saves about {server} h a year.
    done: Weigh the downtime saved against the price. A second server can still be worthwhile to protect data.
