title: Das Write Hole nachrechnen
intro: In einem Stripe eines RAID-5 aus vier Disks stehen D1 = {d1}, D2 = {d2} und D3 = {d3}. Antworten Sie hexadezimal mit 0x davor, oder dezimal.
onHardware: Ein RAID-Controller schließt die Lücke mit gepuffertem Cache. Prüfen Sie den Zustand seiner Batterie.
steps:
  parity:
    title: Die Parität berechnen
    task: "Verknüpfen Sie die drei Bytes mit XOR (⊕): Schreiben Sie sie binär untereinander und zählen Sie pro Spalte die Einsen."
    hints:
      - Ungerade viele Einsen geben 1, gerade viele 0.
      - "In der Shell: `printf '0x%02X\\n' $(({d1} ^ {d2} ^ {d3}))`"
    questions:
      p:
        question: Welches Paritätsbyte steht auf der vierten Disk?
        why: "{d1} ⊕ {d2} ⊕ {d3} = {parity}."
        errors:
          sum: Das ist die Summe. XOR hat keinen Übertrag.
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
          new-parity: Das ist die Parität, die fehlt. Gefragt ist D2.
    done: Der Rebuild meldet Erfolg. D2 ist trotzdem beschädigt, obwohl es nie geändert wurde.
  damage:
    title: Die falschen Bits finden
    task: Vergleichen Sie das errechnete D2 mit dem richtigen, Bit für Bit.
    hints:
      - "{rebuilt} ⊕ {d2}"
    questions:
      difference:
        question: Was ergibt falsches D2 ⊕ richtiges D2?
        why: Dasselbe wie {d1} ⊕ {newD1}.
        errors:
          subtracted: Das ist die Differenz. Gefragt ist XOR.
    done: "Es sind die Bits, in denen sich das alte und das neue D1 unterscheiden. ZFS hat diese Lücke nicht: Es schreibt den ganzen Stripe neu, an eine freie Stelle."
