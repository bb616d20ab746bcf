title: Ausfallzeiten pro Quartal berechnen
intro: Ihr Kunde rechnet je Quartal ab. Ein Quartal hat {quarter} h.
onHardware: Fragen Sie bei jeder Zusage nach dem Zeitraum, und danach, ob Wartung mitzählt.
steps:
  table:
    title: Die erlaubte Ausfallzeit berechnen
    task: Berechnen Sie die Ausfallzeit für vier Verfügbarkeiten, auf ein Prozent genau. Achten Sie auf die Einheit.
    hints:
      - (1 − A) · {quarter} h
      - "Rechnen Sie erst in Stunden und dann um: mal 60 für Minuten, noch einmal mal 60 für Sekunden."
    questions:
      row-h-99.5:
        question: Wie viel Ausfallzeit erlauben {target1} % im Quartal?
        why: Der fehlende Anteil mal {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Eine Neun zu viel.
      row-h-99.9:
        question: Wie viel Ausfallzeit erlauben {target2} % im Quartal?
        why: Der fehlende Anteil mal {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Eine Neun zu viel.
      row-min-99.99:
        question: Wie viel Ausfallzeit erlauben {target3} % im Quartal?
        why: Der fehlende Anteil mal {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Eine Neun zu viel.
      row-s-99.999:
        question: Wie viel Ausfallzeit erlauben {target4} % im Quartal?
        why: Der fehlende Anteil mal {quarter} h.
        errors:
          year: Das gilt für ein ganzes Jahr.
          month: Das gilt für einen Monat.
          extra-nine: Eine Neun zu viel.
    done: Die Zahlen sind ein Viertel der Jahreswerte. Am Stück darf der Dienst deshalb auch nur ein Viertel so lange stehen.
  outage:
    title: Die erreichte Verfügbarkeit berechnen
    task: Der Dienst stand im Quartal eine halbe Stunde. Berechnen Sie die Verfügbarkeit in Prozent mit drei Nachkommastellen.
    hints:
      - 1 − 0,5 / {quarter}
    questions:
      reached:
        question: Welche Verfügbarkeit steht im Bericht?
        why: Die 99,99 % sind damit verfehlt.
        errors:
          year: Das gilt für ein ganzes Jahr.
    done: Mit demselben Ausfall wäre ein Jahresvertrag über 99,99 % noch eingehalten.
