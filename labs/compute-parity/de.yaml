title: Das Write Hole nachrechnen
intro: Das Beispiel der Lektion nimmt eine Summe als Parität. Echtes RAID-5 nutzt XOR und hat dasselbe Write Hole. Ihr Stripe enthält die Bytes D1 = {d1}, D2 = {d2} und D3 = {d3}. Das 0x kennzeichnet eine Hexadezimalzahl. Antworten Sie in dieser Form oder dezimal.
onHardware: Ein RAID-Controller schließt das Write Hole mit einem batteriegepufferten Cache. Prüfen Sie den Zustand seiner Batterie.
steps:
  parity:
    title: Die Parität berechnen
    task: Schreiben Sie die drei Bytes binär untereinander und verknüpfen Sie sie mit XOR (⊕). Jede Hexadezimalziffer steht für vier Bits, A bis F für 10 bis 15. 0x5C ist also `0101 1100`. Der Windows-Rechner kann das im Modus „Programmierer“; setzen Sie 0x vor sein Ergebnis.
    hints:
      - Zählen Sie in jeder Spalte die Einsen. Eine ungerade Anzahl ergibt 1, eine gerade 0.
      - "In der Shell: `printf '0x%02X\\n' $(({d1} ^ {d2} ^ {d3}))`"
    questions:
      p:
        question: Welches Paritätsbyte steht auf der vierten Disk?
        why: "{d1} ⊕ {d2} ⊕ {d3} = {parity}."
        errors:
          sum: Das ist die Summe. XOR behandelt jede Spalte für sich, ohne Übertrag in die nächste.
    done: Jetzt lässt sich jeder der vier Blöcke aus den drei anderen errechnen.
  crash:
    title: Rebuild nach einem Stromausfall
    task: D1 wird zu {newD1}. Der Strom fällt aus, bevor die neue Parität geschrieben ist. Wochen später fällt die Disk mit D2 aus. Rekonstruieren Sie D2 wie der Controller.
    hints:
      - D2 = neues D1 ⊕ D3 ⊕ alte Parität
    questions:
      rebuilt:
        question: Welchen Wert errechnet der Rebuild für D2?
        why: "{newD1} ⊕ {d3} ⊕ {parity} = {rebuilt}. Richtig gewesen wäre {d2}."
        errors:
          original: Das käme mit der richtigen Parität heraus. Auf der Disk steht die alte.
          new-parity: Das ist die Parität, die nie geschrieben wurde. Gefragt ist D2.
    done: Der Rebuild meldet Erfolg. D2 ist trotzdem beschädigt, obwohl es nie geändert wurde.
  damage:
    title: Die falschen Bits finden
    task: Verknüpfen Sie das errechnete und das ursprüngliche D2 mit XOR. Im Ergebnis steht eine 1 für jedes falsche Bit.
    hints:
      - "{rebuilt} ⊕ {d2}"
    questions:
      difference:
        question: Was ergibt diese Verknüpfung?
        why: "Das alte und das neue D1 ergeben dasselbe: {d1} ⊕ {newD1}."
        errors:
          subtracted: Sie haben die Werte subtrahiert. Gefragt ist XOR.
    done: In D2 sind genau die Bits falsch, die sich in D1 geändert haben. RAIDZ hat kein Write Hole, weil es immer einen ganzen Stripe an eine freie Stelle schreibt.
