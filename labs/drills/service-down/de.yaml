title: Ein Server ist nicht erreichbar
intro: Der Bereitschaftsdienst wird geweckt. Jede Minute zählt, die Daten aber auch.
from: Monitoring
steps:
  ticket:
    task: 'KRITISCH: `{vmName}` (VM {vm}, normalerweise auf {a}) antwortet seit einigen Minuten nicht. Stellen Sie den Dienst wieder her und halten Sie den Datenverlust so klein wie möglich.'
    hints:
      - 'Klären Sie zuerst, ob {a} noch läuft, welchem Node die VM zugeordnet ist (`{b}# pvesh get /cluster/resources --type vm`) und wo ihre Disk liegt (`{b}# zfs list`).'
variants:
  dead-node:
    label: Der Node war defekt, die VM nicht in HA.
    cause: '{a} hat einen Hardwaredefekt. Die VM wird repliziert, ist aber keine HA-Ressource, also hat sie niemand auf {b} gestartet.'
    fix: Vergewissern Sie sich, dass {a} aus ist. Deaktivieren Sie den Replikationsjob, denn er würde die neueren Daten auf {a} überschreiben, sobald dieser Node zurückkehrt. Verschieben Sie dann die Konfiguration nach {b} und starten Sie die VM vom Replikat. Ihr fehlen die Daten seit der letzten Replikation.
    trap: Eine neue Disk ist schnell angelegt, aber leer. Die Daten liegen schon im Replikat auf {b}.

  isolated-node:
    label: Der Node lief, war aber vom Netz getrennt.
    cause: Alle Netzwerkkabel von {a} waren gezogen. Von {b} aus sah der Node tot aus, doch er lief weiter und die VM mit ihm.
    fix: Sehen Sie auf der Konsole nach, bevor Sie einen Node für tot erklären. Hier genügt es, die Kabel neu stecken zu lassen.
    trap: Wer die Konfiguration verschiebt und das Replikat startet, betreibt die VM doppelt, mit auseinanderlaufenden Daten.

  no-replica:
    label: HA hatte die VM ohne ihre Disk verschoben.
    cause: Nach einem Stromausfall von {a} hat HA die VM nach {b} verschoben. Sie wurde nie repliziert, also fehlte dort ihre Disk, und die Ressource ging in den Zustand `error`.
    fix: Setzen Sie die Ressource auf `disabled`, verschieben Sie die Konfiguration zurück auf den Node mit der Disk und setzen Sie die Ressource auf `started`. Richten Sie danach die Replikation ein.
    trap: Mit einer neuen Disk auf {b} wird die Ressource wieder grün, aber die VM ist leer.
wrongCauses:
  pool-suspended: Der Pool hatte alle Zugriffe angehalten.
  no-quorum: Das QDevice fehlte, also auch das Quorum.
  backup-lock: Ein Backup hing und hielt die VM gesperrt.
