title: Zwei Angebote nachrechnen
intro: Ein Server läuft im Mittel zwei Jahre, also {mttf} h, und steht dann {mttr} h. Papier oder Taschenrechner genügt.
onHardware: "Ihre MTTF und MTTR stehen in den Tickets: Zählen Sie die Ausfälle der letzten Jahre, und messen Sie bis zu dem Moment, in dem der Dienst wieder antwortete."
steps:
  now:
    title: Die Verfügbarkeit berechnen
    task: Berechnen Sie die Verfügbarkeit aus mittlerer Laufzeit (MTTF) und Reparaturzeit (MTTR), in Prozent mit drei Nachkommastellen.
    hints:
      - A = MTTF / (MTTF + MTTR)
      - Ausfall im Jahr = (1 − A) · {year} h
    questions:
      a:
        question: Wie hoch ist die Verfügbarkeit?
        why: "{mttf} / {cycle}."
        errors:
          fraction: Der Anteil stimmt. Gefragt sind Prozent.
          unavailability: Das ist die Nichtverfügbarkeit.
      year:
        question: Wie lange steht der Server im Mittel pro Jahr?
        why: Ein halber Ausfall im Jahr.
        errors:
          one-outage: So lange dauert ein Ausfall, aber es gibt nur alle zwei Jahre einen.
    done: "Das ist ein Mittelwert: Ein Jahr bleibt ohne Ausfall, im nächsten steht der Server einen halben Tag."
  offers:
    title: Die Angebote vergleichen
    task: Angebot A verdoppelt die MTTF. Angebot B halbiert die MTTR durch ein Ersatzteil vor Ort. Berechnen Sie beide Verfügbarkeiten.
    hints:
      - "A: 2 · MTTF / (2 · MTTF + MTTR). B: MTTF / (MTTF + MTTR / 2)."
    questions:
      better:
        question: Welches Angebot ergibt die höhere Verfügbarkeit?
        why: "Rechnen Sie beide aus: Es kommt dieselbe Zahl heraus."
        options:
          double-mttf: "A: doppelte MTTF"
          half-mttr: "B: halbe MTTR"
          same: Beide gleich viel
    done: Es zählt nur das Verhältnis. Also entscheidet der Preis, und das Ersatzteil ist meist billiger.
  goal:
    title: Die zulässige MTTR berechnen
    task: Die Geschäftsleitung verlangt 99,99 % bei gleicher MTTF. Lösen Sie die Formel nach der MTTR auf.
    hints:
      - MTTR = MTTF · (1 − A) / A
    questions:
      mttr:
        question: Wie lange darf eine Wiederherstellung höchstens dauern?
        why: Das ist das Budget von zwei Jahren.
        errors:
          one-year: Das ist das Budget eines Jahres. Der Server fällt nur alle zwei Jahre aus.
    done: Kein Servicevertrag mit Anfahrt schafft das. Ein zweiter Node, der den Dienst übernimmt, schafft es.
