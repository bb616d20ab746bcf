title: Einen Node aktualisieren und neu starten
intro: PMX1 braucht Updates und einen Neustart. Auf dem Node laufen VM 100 und Container 101. Eine strikte Affinitätsregel lässt HA nur Nodes wählen, die eine Kopie der Disk haben.
steps:
  check:
    title: Den Cluster prüfen
    task: Prüfen Sie, ob alle Stimmen vorhanden sind und die Replikation funktioniert. Sehen Sie nach, welche Gäste HA verwaltet.
    hints:
      - "Auf PMX1: `pvecm status`, `pvesr status` und `ha-manager status`"
    questions:
      stays:
        question: Welchen Gast lässt der Wartungsmodus auf PMX1 zurück?
        options:
          vm: VM 100
          container: Container 101
          none: Keinen
        why: Der Wartungsmodus verschiebt nur HA-Ressourcen, und Container 101 ist keine.
  empty:
    title: Die Gäste verschieben
    task: Schalten Sie den Wartungsmodus mit `ha-manager crm-command node-maintenance enable PMX1` ein. Migrieren Sie den übrigen Gast selbst auf PMX2.
    warnings:
      early: PMX1 wurde neu gestartet, bevor die Gäste verschoben waren. Sie sind deshalb ausgefallen. Setzen Sie den Schritt zurück und verschieben Sie sie zuerst.
    hints:
      - "Auf PMX1: `ha-manager crm-command node-maintenance enable PMX1` und `pct migrate 101 PMX2 --restart`"
    done: Beide Gäste laufen auf PMX2. Eine VM kann im laufenden Betrieb umziehen, ein Container muss neu starten.
  update:
    title: Aktualisieren und neu starten
    task: Führen Sie auf PMX1 `apt update` und `apt full-upgrade` aus. Die Seite Updates ist nicht simuliert, und neuere Pakete gibt es nicht. Starten Sie PMX1 dann neu und lassen Sie die Zeit laufen, bis der Node zurück ist.
    warnings:
      both: PMX2 läuft nicht, und damit auch keiner der Gäste. Setzen Sie den Schritt zurück und starten Sie nur PMX1 neu.
      container: Container 101 ist gestoppt, und HA verwaltet ihn nicht. Starten Sie ihn auf PMX2 (`pct start 101`) oder setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `apt update`, `apt full-upgrade` und `reboot`"
    done: PMX1 ist zurück und weiterhin im Wartungsmodus.
  return:
    title: Die Gäste zurückholen
    task: Schalten Sie den Wartungsmodus mit `ha-manager crm-command node-maintenance disable PMX1` aus und migrieren Sie Container 101 zurück auf PMX1.
    hints:
      - "Auf PMX1: `ha-manager crm-command node-maintenance disable PMX1`. Dann auf PMX2: `pct migrate 101 PMX1 --restart`"
    done: Beide Gäste sind zurück. Nach dem Wartungsmodus holt HA seine Ressourcen von selbst zurück. Jetzt wäre PMX2 an der Reihe.
names:
  node:
    label: Node für das Update
    hint: Sein Name im Ressourcenbaum
  replica:
    label: Ziel-Node
    hint: Mit Replikation das Target des Jobs
  guest:
    label: Gast-ID
    hint: Aus der Liste oben, eine nach der anderen
  ct:
    label: Container ohne HA
    hint: Seine ID aus pct list
  resource:
    label: HA-Ressource
    hint: Derselbe Gast, wie in der Zeile „service“
  copies:
    label: Nodes mit einer Kopie
    hint: Der Node des Gasts und jedes seiner Ziele
  rule:
    label: HA-Regel oder -Gruppe
    hint: Ihr Name in der Liste der Regeln
  resources:
    label: Ressourcen dieser Regel
    hint: Ihre ganze Zeile „resources“, unverändert
variants:
  trio-8-4: { label: Drei Nodes mit Proxmox VE 8.4 }
  pair-8-4: { label: Proxmox VE 8.4 auf zwei Nodes ohne QDevice }
  strict-rule: { label: Eine strikte HA-Regel }
  loose-rule: { label: Eine HA-Regel mit einem möglichen Ziel ohne Replikat }
  more-guests: { label: Mehrere laufende und gestoppte Gäste }
  ceph: { label: Ceph }
  ceph-degraded: { label: Ceph mit einer ausgefallenen Disk }
  failing-job: { label: Ein fehlschlagender Replikationsjob }
  node-down: { label: Ein ausgefallener Node }
  no-cluster: { label: Ein einzelner Node ohne Cluster }
  keep-apart: { label: 'Eine Regel, die Gäste trennt' }
  keep-apart-trio: { label: 'Getrennte Gäste auf drei Nodes' }
  pinned: { label: 'Eine Regel, die nur diesen Node erlaubt' }
  pinned-trio: { label: 'Eine Regel, die einen von drei Nodes erlaubt' }
  pinned-8-4: { label: 'Eine HA-Gruppe, die nur diesen Node erlaubt' }
