title: Das Risiko eines Rebuilds berechnen
intro: In einem RAID-5 aus {disks} Disks zu {diskTb} TB ist eine ausgefallen. Der Rebuild liest alle übrigen.
onHardware: Die Rate steht im Datenblatt unter „Nonrecoverable Read Errors“. Ein monatlicher Scrub findet solche Sektoren, solange die Redundanz noch da ist.
steps:
  rates:
    title: Zwei Fehlerraten vergleichen
    task: Berechnen Sie P = 1 − e^(−n·p). Dabei ist n die Zahl der gelesenen Bits und p die Fehlerrate pro Bit.
    hints:
      - n = Terabyte · 10¹² · 8
      - "Taschenrechner: 1 − exp(−{mean})"
    questions:
      volume:
        question: Wie viel liest der Rebuild?
        why: Er liest alle verbleibenden Disks vollständig.
        errors:
          all-disks: Die ausgefallene Disk wird nicht gelesen.
          one-disk: So viel schreibt er. Errechnen muss er es aus allen anderen.
      consumer:
        question: Wie wahrscheinlich trifft er bei 1 in 10¹⁴ Bit auf einen Lesefehler?
        why: n · p ist hier {mean}.
        errors:
          mean: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          mean-percent: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          no-error: Das ist die Wahrscheinlichkeit, dass kein Fehler auftritt.
          bytes: Ein Byte hat acht Bit.
      server:
        question: Wie wahrscheinlich ist ein Lesefehler bei 1 in 10¹⁵ Bit?
        why: Im Mittel tritt nur ein Zehntel der Fehler auf.
        errors:
          mean: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          mean-percent: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          no-error: Das ist die Wahrscheinlichkeit, dass kein Fehler auftritt.
          bytes: Ein Byte hat acht Bit.
    done: Die Fehlerrate im Datenblatt bestimmt das Risiko. Beide Ergebnisse sind Obergrenzen.
  used:
    title: Das Risiko eines Resilvers berechnen
    task: Dieselben Disks als RAIDZ1, zu {usedPercent} % gefüllt. Ein Resilver liest nur belegte Blöcke.
    hints:
      - "{readTb} TB · {usedPercent} %"
    questions:
      resilver:
        question: Wie wahrscheinlich ist ein Lesefehler jetzt, bei 1 in 10¹⁴ Bit?
        why: Gelesen werden nur noch {usedTb} TB.
        errors:
          mean: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          mean-percent: Das ist n · p, die mittlere Zahl der Fehler. Die Wahrscheinlichkeit ist 1 − e^(−n·p).
          no-error: Das ist die Wahrscheinlichkeit, dass kein Fehler auftritt.
          bytes: Ein Byte hat acht Bit.
    done: "Auch der Schaden ist kleiner: ZFS verliert eine einzelne Datei und nennt sie, statt das ganze Array aufzugeben."
