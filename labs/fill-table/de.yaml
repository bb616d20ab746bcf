title: Ausfallzeiten pro Quartal berechnen
intro: Die vier Verfügbarkeitsklassen begrenzen die Ausfallzeit pro Jahr, doch der Vertrag Ihres Kunden misst sie pro Quartal. Berechnen Sie die Grenzen für ein Quartal mit {quarter} h.
onHardware: Fragen Sie bei jeder zugesagten Verfügbarkeit, über welchen Zeitraum sie gemessen wird und ob Wartung als Ausfallzeit zählt.
steps:
  table:
    title: Die erlaubte Ausfallzeit berechnen
    task: Berechnen Sie, wie viel Ausfallzeit jede der vier Klassen erlaubt. Sie dürfen um bis zu ein Prozent runden. Achten Sie auf die Einheit jedes Felds.
    hints:
      - Ausfallzeit = (100 % − Verfügbarkeit) · {quarter} h
      - "Rechnen Sie erst in Stunden und dann um: mal 60 für Minuten, noch einmal mal 60 für Sekunden."
    questions:
      row-h-99.5:
        question: Wie viel Ausfallzeit erlauben {target1} % im Quartal?
        why: Multiplizieren Sie den Anteil, der zu 100 % fehlt, mit {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Das ist nur ein Zehntel des richtigen Werts. Zählen Sie die Neunen noch einmal.
      row-h-99.9:
        question: Wie viel Ausfallzeit erlauben {target2} % im Quartal?
        why: Multiplizieren Sie den Anteil, der zu 100 % fehlt, mit {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Das ist nur ein Zehntel des richtigen Werts. Zählen Sie die Neunen noch einmal.
      row-min-99.99:
        question: Wie viel Ausfallzeit erlauben {target3} % im Quartal?
        why: Multiplizieren Sie den Anteil, der zu 100 % fehlt, mit {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Das ist nur ein Zehntel des richtigen Werts. Zählen Sie die Neunen noch einmal.
      row-s-99.999:
        question: Wie viel Ausfallzeit erlauben {target4} % im Quartal?
        why: Multiplizieren Sie den Anteil, der zu 100 % fehlt, mit {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Das ist nur ein Zehntel des richtigen Werts. Zählen Sie die Neunen noch einmal.
    done: Die Zahlen sind ein Viertel der Jahreswerte. Am Stück darf der Dienst deshalb auch nur ein Viertel so lange stehen.
  outage:
    title: Die erreichte Verfügbarkeit berechnen
    task: Der Vertrag sagt 99,99 % zu, und der Dienst stand in diesem Quartal eine halbe Stunde. Berechnen Sie die Verfügbarkeit in Prozent mit drei Nachkommastellen.
    hints:
      - Verfügbarkeit = 1 − 0,5 h / {quarter} h
    questions:
      reached:
        question: Welche Verfügbarkeit hat der Dienst in diesem Quartal erreicht?
        why: Eine halbe Stunde ist mehr, als die zugesagten 99,99 % im Quartal erlauben.
        errors:
          year: Das gilt für ein ganzes Jahr.
    done: Mit demselben Ausfall wäre ein Jahresvertrag über 99,99 % noch eingehalten.
