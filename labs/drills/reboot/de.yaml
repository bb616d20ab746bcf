title: Ein Node hat von selbst neu gestartet
intro: Niemand war angemeldet. Heute Nacht darf das nicht wieder passieren.
from: Netzwerkteam
steps:
  ticket:
    task: Wir haben vorhin an einem Switch gearbeitet, und ausgerechnet da hat {a} neu gestartet. Angeblich ist bei Ihnen doch alles redundant? Heute Nacht machen wir weiter, immer nur an einem Switch auf einmal.
    hints:
      - 'Lesen Sie im Log die letzten Minuten vor dem Neustart (`{a}# journalctl -b -1`). Prüfen Sie dann jeden Link (`{a}# corosync-cfgtool -n`).'
variants:
  single-link:
    label: 'Fencing: Corosync hatte nur einen Link.'
    cause: Corosync nutzte nur einen Link, obwohl das zweite Netz verkabelt ist. Als dieser Link ausfiel, verlor {a} das Quorum, und der Watchdog startete den Node neu (Fencing).
    fix: Ergänzen Sie in einer Kopie von `/etc/pve/corosync.conf` für jeden Node `ring1_addr`, erhöhen Sie `config_version` und ersetzen Sie die Datei.
    trap: &trap Wer Corosync für die Arbeiten anhält, während HA aktiv ist, löst den nächsten Neustart selbst aus. Setzen Sie HA vorher mit `ha-manager crm-command disarm-ha freeze` aus (ab Proxmox VE 9.2) und aktivieren Sie es danach mit `arm-ha` wieder. In älteren Versionen stoppen Sie überall `pve-ha-lrm`, dann `pve-ha-crm`.

  loose-cable:
    label: 'Fencing: Am zweiten Link war ein Kabel lose.'
    cause: Das Kabel des zweiten Links (`eno3`) steckte an {a} schon länger nicht. Als auch der erste ausfiel, verlor der Node das Quorum, und der Watchdog startete ihn neu (Fencing).
    fix: Lassen Sie das Kabel neu stecken und prüfen Sie die Links auf allen Nodes.
    trap: *trap

  wrong-address:
    label: 'Fencing: Eine Link-Adresse war falsch.'
    cause: '`eno3` hatte auf {a} eine andere Adresse als in `corosync.conf`, der zweite Link war also tot. Als der erste ausfiel, startete der Watchdog den Node neu (Fencing).'
    fix: Tragen Sie in `/etc/network/interfaces` wieder {aRing1} ein und laden Sie die Datei mit `ifreload -a`.
    trap: *trap
wrongCauses:
  same-switch: 'Fencing: Beide Links hingen an einem Switch.'
  latency: 'Fencing: Ein Backup überlastete die Links.'
  power: Das Netzteil des Nodes hatte einen Aussetzer.
