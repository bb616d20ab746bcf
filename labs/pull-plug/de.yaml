title: Failover messen und Daten retten
intro: Ein Failover kostet Zeit und die jüngsten Daten. Der Shop (VM 100, hier W2016-BCST genannt) läuft auf PMX1. Sie trennen diesen Node vom Strom und messen beides. Dann retten Sie diese Daten, bevor die Replikation sie überschreibt.
onHardware: Die Befehle sind dieselben. Lassen Sie den Stecker gezogen, bis die Jobs deaktiviert sind, denn je nach BIOS startet der Server, sobald er wieder Strom hat.
steps:
  plug:
    title: Den Stecker ziehen
    task: VM 100 und Container 101 laufen unter HA und werden alle fünf Minuten repliziert. Trennen Sie PMX1 vom Strom. Sobald beide auf PMX2 antworten, zeigt der Simulator-Befehl `explain` in dessen Terminal Ausfallzeit und Datenverlust.
    predict:
      question: Wie lange wird VM 100 nicht erreichbar sein?
      options:
        seconds: Weniger als eine Minute
        minutes: Eine bis sechs Minuten
        longer: Mehr als sechs Minuten
      why: PMX2 wartet auf den Lock von PMX1, danach muss Windows booten. Planen Sie mit etwa vier Minuten. Überlebt der HA-Master, messen Sie etwa eine Minute weniger.
    warnings:
      failover: VM 100 wurde migriert, es gibt also keinen Failover zu messen. Setzen Sie den Schritt zurück und trennen Sie PMX1 vom Strom.
    hints:
      - Der HA-Status auf PMX2 (`ha-manager status`) zeigt den Fortschritt. `explain` nennt beide Werte am Ende der Ausgabe bei VM 100.
      - "Auf PMX2: `explain`"
    questions:
      downtime:
        question: Wie lange war VM 100 nicht erreichbar?
        why: Die Ausfallzeit reicht vom Stromausfall, bis die VM wieder antwortet. Das Booten zählt also mit.
        errors:
          container: Das ist Container 101. Er bootet schneller.
          data-loss: Das ist der Datenverlust, nicht die Ausfallzeit.
      delta:
        question: Wie viele Sekunden an Daten fehlen VM 100 auf PMX2?
        why: Es fehlt alles zwischen dem letzten replizierten Snapshot und dem Stromausfall.
        errors:
          downtime: Das ist die Ausfallzeit. In ihr hat die VM nichts geschrieben, also fehlt daraus auch nichts.
          sum: Darin steckt auch die Ausfallzeit. Geschrieben hat die VM aber nur bis zum Stromausfall.
    done: Die Gäste sind vom letzten Replikat gestartet. Was sie danach noch geschrieben hatten, liegt nur auf PMX1.
  hold:
    title: Replikation und HA zurückhalten
    task: Lassen Sie PMX1 aus. Deaktivieren Sie auf PMX2 die Replikationsjobs 100-0 und 101-0 (in der Weboberfläche unter „Replizierung“). Setzen Sie die HA-Ressourcen `vm:100` und `ct:101` auf `ignored`, damit sie weiterlaufen, aber nicht zurückmigrieren.
    warnings:
      off: Sie haben PMX1 zu früh eingeschaltet; die Replikation kann seine Disks überschreiben. Setzen Sie den Schritt zurück.
      started: Beide Gäste sollen weiterlaufen. Setzen Sie den Schritt zurück und wählen Sie den Zustand `ignored`, der nichts anhält.
    hints:
      - Bearbeiten Sie jeden Replikationsjob und jede HA-Ressource. Im Terminal verwalten Sie Jobs mit `pvesr` und HA-Optionen mit `ha-manager set`.
      - "Für jeden der beiden Gäste: `pvesr disable JOB` und `ha-manager set RESSOURCE --state ignored`"
    done: Wenn PMX1 zurückkehrt, kann weder ein Job noch ein Failback seine alten Disks überschreiben.
  power-on:
    title: PMX1 wieder einschalten
    task: Schalten Sie PMX1 ein und warten Sie, bis er wieder im Cluster ist.
    predict:
      question: PMX1 hat noch die alte Disk von VM 100. Was wird er nach dem Booten tun?
      options:
        starts: Die VM von dieser Disk starten
        keeps: Die Disk behalten und nichts starten
        deletes: Die Disk löschen
      why: HA hat die Konfiguration der VM nach PMX2 verschoben. PMX1 erfährt das beim Wiedereintritt, bevor er einen Gast starten darf.
    warnings:
      held: Die Replikation ist wieder aktiv und wird die alten Disks auf PMX1 überschreiben. Setzen Sie den Schritt zurück.
    hints:
      - Wählen Sie „PMX1 einschalten“. `pvecm status` zeigt die Stimmen.
    done: PMX1 startet die Gäste nicht, denn sie gehören jetzt PMX2. Auch ihre alten Disks löscht ein zurückkehrender Node nicht.
  rescue:
    title: Nicht replizierte Daten retten
    task: Öffnen Sie das Terminal von PMX1. Benennen Sie dort `tank/vm-100-disk-0` in `tank/old-vm-100-disk-0` um, damit die Replikation die Disk nicht anrührt.
    warnings:
      held: Die Replikation ist wieder aktiv und wird die alten Disks auf PMX1 überschreiben. Setzen Sie den Schritt zurück.
      live: Sie haben auf PMX2 die Disk umbenannt, von der die VM läuft. Setzen Sie den Schritt zurück und arbeiten Sie auf PMX1.
    hints:
      - Ein Snapshot genügt nicht, denn die Replikation würde ihn entfernen. Die Disk braucht einen anderen Namen.
      - "Auf PMX1: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`"
    done: Auf der geretteten Disk können Sie die fehlenden Bestellungen jetzt nachschlagen und nachtragen. Das Dataset des Containers ließe sich genauso retten.
  replicate:
    title: Die Replikation fortsetzen
    task: Aktivieren Sie auf PMX2 die Jobs 100-0 und 101-0 und warten Sie ihren nächsten Lauf ab.
    warnings:
      rescued: Auf PMX1 fehlt die gerettete Disk und damit die einzige Kopie der fehlenden Daten. Setzen Sie den Schritt zurück.
    hints:
      - "Für beide Jobs: `pvesr enable JOB`, dann `pvesr schedule-now JOB`"
    done: PMX1 hat wieder Replikate, und die gerettete Disk enthält weiterhin die fehlenden Daten. Nach dem Umbenennen muss die Replikation die ganze Disk übertragen.
  home:
    title: Die Gäste zurückmigrieren
    task: Migrieren Sie VM 100 und Container 101 zurück nach PMX1. Übergeben Sie dann beide wieder an HA, indem Sie ihre Ressourcen auf `started` setzen.
    hints:
      - "`qm migrate 100 PMX1 --online --with-local-disks`, `pct migrate 101 PMX1 --restart` und für jeden Gast `ha-manager set RESSOURCE --state started`"
    done: HA schützt beide Gäste wieder auf PMX1. Eine VM lässt sich live migrieren, ein Container muss dafür neu starten.
mistake:
  title: PMX1 zu früh einschalten
  task: Jemand schaltet PMX1 ein, ohne vorher die Replikation zu deaktivieren.
  done: Alles ist grün, die Gäste sind sogar von selbst zurückgekehrt. Dabei wurden die alten Disks auf PMX1 überschrieben, und mit ihnen die Daten der letzten Minuten vor dem Ausfall.
wayBack:
  title: Festhalten, was noch da ist
  task: Was fehlt, tragen die Anwender nach. Legen Sie vorher eine Kopie des jetzigen Stands beiseite, damit sich beides vergleichen lässt.
  done: Deaktivieren Sie künftig die Replikationsjobs (`pvesr disable`) und lassen Sie HA die Gäste ignorieren, bevor Sie den Node einschalten. Nehmen Sie das in Ihren Notfallplan auf.
