title: PMX1 für die Wartung räumen
intro: PMX1 braucht seine neue Firmware, also ziehen Sie den Shop (VM 100, hier W2016-BCST genannt) und den Test-Container 101 nach PMX2 um. Ihre Disks liegen in PMX1, aber PMX2 hat schon eine Kopie, die alle fünf Minuten aktualisiert wird. Das heißt Replikation.
onHardware: Die Befehle sind dieselben. Bei viel Arbeitsspeicher dauert der Umzug länger, und unterstützt ist die Live-Migration nur zwischen CPUs desselben Herstellers mit ähnlichen Fähigkeiten und nur zu einem Node mit demselben oder einem neueren Proxmox VE.
steps:
  vm:
    title: Die VM live migrieren
    task: Migrieren Sie VM 100 im laufenden Betrieb nach PMX2. Ihre Disk liegt auf lokalem Storage. Im Terminal heißt der Befehl `qm migrate`.
    warnings:
      unnoticed: VM 100 war zwischendurch nicht erreichbar. Setzen Sie den Schritt zurück und migrieren Sie live.
      stopped: VM 100 ist aus, und das merken ihre Anwender. Setzen Sie den Schritt zurück und migrieren Sie sie, während sie läuft. Der Befehl braucht dafür `--online --with-local-disks`.
    hints:
      - Der Dialog migriert eine laufende VM online und nimmt ihre lokalen Disks mit. Der Befehl braucht dafür `--online` und `--with-local-disks`.
      - "`qm migrate VMID ZIEL --online --with-local-disks`"
    done: Die „downtime“ im Log ist die Pause am Schluss. Sie dauerte nur Millisekunden. Hat das Ziel ein Replikat der Disk, werden nur die letzten Änderungen übertragen.
  container:
    title: Den Container migrieren
    task: "Migrieren Sie Container 101 nach PMX2 (`pct migrate`). Er schreibt jede Sekunde die Zeit in eine Datei. Zeigen Sie danach im Terminal von PMX2 die letzten Einträge als Uhrzeiten an: `pct exec 101 -- tail -n 20 /root/heartbeat | xargs -IN date -d @N +%T`"
    predict:
      question: Was werden die Anwender des Containers von seiner Migration merken?
      options:
        nothing: Nichts, wie bei der VM
        seconds: Einen Ausfall von einigen Sekunden
        minutes: Einen Ausfall von mehr als einer Minute
      why: Ein Container kann nicht live migrieren. Er wird heruntergefahren, verschoben und wieder gestartet, was normalerweise einige Sekunden dauert.
    warnings:
      cleared: VM 100 läuft wieder auf PMX1. Migrieren Sie sie noch einmal nach PMX2 (`qm migrate 100 PMX2 --online --with-local-disks`).
    hints:
      - Ein laufender Container migriert nur im Neustart-Modus, wird also gestoppt und auf dem Ziel gestartet. Suchen Sie danach in seiner Datei nach einer Lücke zwischen den Zeitstempeln.
      - "Auf PMX1: `pct migrate VMID ZIEL --restart`. Auf PMX2: `pct exec 101 -- tail -n 20 /root/heartbeat | xargs -IN date -d @N +%T`. Jede fehlende Uhrzeit ist eine Sekunde Ausfall. Sehen Sie keine Lücke, erhöhen Sie die Zahl hinter `-n`."
    questions:
      gap:
        question: Wie lange war der Container nicht erreichbar?
        why: Der Ausfall beginnt schon mit dem Herunterfahren und endet erst, wenn der Container auf dem Ziel fertig gestartet ist.
        errors:
          none: Ohne Ausfall ist nur die VM umgezogen. Suchen Sie in der Datei des Containers die Lücke zwischen den Zeitstempeln.
    done: PMX1 ist jetzt frei für die Wartung. Container starten bei der Migration neu; planen Sie dafür ein Wartungsfenster.
mistake:
  title: Unnötig offline migrieren
  task: "Der erste Versuch im Terminal wird abgelehnt: „can’t live migrate attached local disks“. Also fährt jemand die VM herunter und zieht sie ausgeschaltet um."
  done: Die VM war nicht erreichbar, bis Windows neu gestartet war. Mit `--with-local-disks` wäre das vermeidbar gewesen.
wayBack:
  title: Live zurückmigrieren
  task: Nach der Wartung zieht die VM mit `--online --with-local-disks` zurück.
  done: Diesmal merkt es niemand.
