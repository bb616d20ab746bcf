title: Die eigene MTTR messen
intro: Nicht jeder Failover dauert gleich lang. Sie messen einen ohne und einen mit Ausfall des HA-Masters und berechnen Ihre mittlere Wiederherstellungszeit (MTTR). Der Shop (VM 100, hier web1 genannt) läuft unter HA auf PMX2 und wird zum HA-Master PMX1 repliziert.
afterFirstHour: In „Cluster aufbauen“ haben Sie schon einen Failover gemessen. Hier vergleichen Sie zwei, einen mit und einen ohne Ausfall des HA-Masters, und berechnen den Mittelwert.
onHardware: "Messen Sie es an Ihrem Cluster, bevor er in Betrieb geht: Ziehen Sie zehnmal den Stecker und stoppen Sie die Zeit. Die Wartezeiten sind dieselben, nur Ihre VM bootet anders."
steps:
  other:
    title: Den ersten Failover messen
    task: Trennen Sie PMX2 vom Strom und warten Sie, bis VM 100 auf PMX1 antwortet. Der Simulator-Befehl `explain` zeigt in dessen Terminal die Ausfallzeit.
    predict:
      question: Wie lange wird VM 100 nicht erreichbar sein?
      options:
        seconds: Weniger als eine Minute
        minutes: Eine bis sechs Minuten
        longer: Mehr als sechs Minuten
      why: PMX1 bemerkt den Ausfall nach Sekunden, muss aber etwa zwei Minuten warten, bis der Lock von PMX2 abläuft. Dann bootet die VM von ihrem Replikat.
    warnings:
      failover: VM 100 wurde migriert, es gibt also keinen Failover zu messen. Setzen Sie den Schritt zurück und trennen Sie PMX2 vom Strom.
      wrong-node: Sie haben PMX1 ausgeschaltet, VM 100 lief aber auf PMX2. Setzen Sie den Schritt zurück und trennen Sie PMX2 vom Strom.
    hints:
      - Die Uhr hält an, sobald die VM wieder antwortet. Die Ausfallzeit steht am Ende der Ausgabe von `explain`.
      - "Auf PMX1: `explain`"
    questions:
      downtime:
        question: Wie lange war VM 100 nicht erreichbar?
        why: Die Ausfallzeit reicht vom Stromausfall bis zur ersten Antwort, einschließlich Booten.
    done: Der HA-Master hat diesen Ausfall überlebt. Der größte Teil der gemessenen Zeit verging mit dem Warten auf den Lock.
  back:
    title: PMX2 wieder einschalten
    task: Schalten Sie PMX2 ein. Warten Sie, bis er wieder im Cluster ist und ein neues Replikat von VM 100 erhalten hat.
    warnings:
      job: VM 100 hat keinen aktiven Replikationsjob, beim nächsten Failover würden also ihre aktuellen Daten fehlen. Aktivieren oder erstellen Sie den Job, oder setzen Sie den Schritt zurück.
    hints:
      - Ein fehlgeschlagener Replikationsjob wird nach fünf Minuten wiederholt. „Demnächst ausführen“ (`pvesr schedule-now 100-0`) startet ihn früher.
      - Wählen Sie „PMX2 einschalten“. Auf PMX1 zeigt `pvecm status` die Stimmen und `pvesr status` die Replikation.
    done: VM 100 bleibt auf PMX1, der zugleich HA-Master ist. Die Replikation läuft jetzt von PMX1 nach PMX2.
  master:
    title: Den Ausfall des HA-Masters messen
    task: Trennen Sie nun PMX1 vom Strom. Führen Sie `explain` im Terminal von PMX2 aus, sobald VM 100 dort antwortet.
    predict:
      question: Diesmal fällt auch der HA-Master aus. Wie wird die Ausfallzeit im Vergleich zur ersten sein?
      options:
        shorter: Deutlich kürzer
        same: Etwa gleich
        longer: Deutlich länger
      why: Fällt der HA-Master aus, muss der andere Node erst dessen Rolle übernehmen. Erst danach beginnt seine Wartezeit von 60 Sekunden vor dem Fencing.
    warnings:
      failover: VM 100 wurde migriert, es gibt also keinen Failover zu messen. Setzen Sie den Schritt zurück und trennen Sie PMX1 vom Strom.
      wrong-node: Sie haben PMX2 ausgeschaltet, VM 100 lief aber auf PMX1. Setzen Sie den Schritt zurück und trennen Sie PMX1 vom Strom.
    hints:
      - Die erste Messung finden Sie im erledigten Schritt 1. Die Zeit zwischen zwei Ausfällen ist MTBF = MTTR · A / (1 − A), mit A = 0,9999. Ein Tag hat 86.400 s.
      - "`explain` zeigt den letzten Ausfall, `explain 2` den davor."
    questions:
      downtime:
        question: Wie lange war VM 100 nicht erreichbar?
        why: Die Ausfallzeit reicht vom Stromausfall bis zur ersten Antwort, einschließlich Booten.
      mean:
        question: Wie lang ist das Mittel aus beiden Ausfällen?
        why: Das Mittel Ihrer beiden Messungen ist die MTTR.
        errors:
          sum: Das ist die Summe. Teilen Sie sie durch zwei.
      mttf:
        question: Wie viele Tage müssen für 99,99 % Verfügbarkeit im Mittel zwischen zwei solchen Ausfällen liegen?
        why: Nach der MTBF aufgelöst, ergibt die Formel für die Verfügbarkeit MTTR · A / (1 − A). Bei 99,99 % ist das etwa das Zehntausendfache der MTTR.
        errors:
          hours: Das ist die Zeit in Stunden. Rechnen Sie sie in Tage um.
          three-nines: Das reicht nur für 99,9 %.
    done: Welcher Node ausfällt, können Sie sich nicht aussuchen. Sagen Sie deshalb den langsameren Fall zu, also etwa vier Minuten, und nicht Ihren gemessenen Mittelwert.
