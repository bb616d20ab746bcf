title: Work out the risk of a rebuild
intro: One of the {disks} disks in a RAID-5 has failed. Each holds {diskTb} TB. The rebuild reads all of the others.
onHardware: The rate is in the data sheet under “Nonrecoverable Read Errors”. A monthly scrub finds such sectors while they can still be repaired.
steps:
  rates:
    title: Compare two error rates
    task: Calculate P = 1 − e^(−n·p), where n is the number of bits read and p is the error rate per bit.
    hints:
      - n = terabytes · 10¹² · 8
      - "Calculator: 1 − exp(−{mean})"
    questions:
      volume:
        question: How much does the rebuild read?
        why: It reads every remaining disk in full.
        errors:
          all-disks: The failed disk is not read.
          one-disk: That is how much it writes. To compute that data, it must read all the other disks.
      consumer:
        question: How likely is a read error at a rate of 1 in 10¹⁴ bits?
        why: n · p is {mean} here.
        errors:
          mean: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          mean-percent: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          no-error: That is the probability of no error.
          bytes: A byte has eight bits.
      server:
        question: How likely is a read error at a rate of 1 in 10¹⁵ bits?
        why: On average, there are a tenth as many errors.
        errors:
          mean: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          mean-percent: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          no-error: That is the probability of no error.
          bytes: A byte has eight bits.
    done: The error rate in the data sheet determines the risk. Both results are upper bounds.
  used:
    title: Calculate the risk of a resilver
    task: The same disks as a RAIDZ1, {usedPercent} % full. A resilver only reads blocks in use.
    hints:
      - "{readTb} TB · {usedPercent} %"
    questions:
      resilver:
        question: How likely is a read error now, at 1 in 10¹⁴ bits?
        why: Only {usedTb} TB are read now.
        errors:
          mean: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          mean-percent: That is n · p, the mean number of errors. The probability is 1 − e^(−n·p).
          no-error: That is the probability of no error.
          bytes: A byte has eight bits.
    done: "The damage is smaller too: ZFS loses one file and names it, instead of failing the whole array."
