title: Ein Node kann nicht beitreten
intro: Der Cluster soll einen dritten Node bekommen, aber der Beitritt bricht ab.
from: Serverteam
steps:
  ticket:
    task: '{c} soll der dritte Node im Cluster `{cluster}` werden, aber der Beitritt über {a} ({aIp}) mit Link 0 {cRing0} und Link 1 {cRing1} bricht ab. Falls auf {c} noch etwas läuft, darf es kurz ausfallen, aber nicht verloren gehen.'
    hints:
      - 'Wiederholen Sie den Beitritt (`{c}# pvecm add {aIp} --link0 {cRing0} --link1 {cRing1}`) und lesen Sie jede Zeile der Fehlermeldung. Lässt er sich gar nicht starten, klären Sie den Grund. Ein Beitritt ersetzt auf {c} das ganze `/etc/pve`.'
    goals:
      guests: Jede VM ist erreichbar und läuft normal mit der eigenen Disk
variants:
  has-guests:
    label: Auf dem Node gab es schon einen Gast.
    cause: Auf {c} lief bereits VM {vm2}. Weil der Beitritt `/etc/pve` ersetzt, lehnt Proxmox VE Nodes mit Gästen ab.
    fix: Fahren Sie die VM herunter, sichern und entfernen Sie sie. Treten Sie bei und stellen Sie die VM wieder her.
    trap: Mit `--force` gelingt der Beitritt, und die Konfiguration der VM verschwindet.

  removed-member:
    label: Der Node war früher schon Mitglied.
    cause: '{c} war früher schon Mitglied, wurde mit `pvecm delnode` entfernt und unverändert wieder eingeschaltet. Der Node hielt sich noch für einen Teil des Clusters.'
    fix: 'Installieren Sie den Node neu. Nur einen ohne Gäste und Replikate, wie {c}, können Sie stattdessen abtrennen: Löschen Sie im lokalen Modus (`pmxcfs -l`) die Corosync-Konfiguration und die Verzeichnisse der anderen Nodes. Treten Sie dann bei.'
    trap: Mit `pvecm expected 1` wird {c} zu einem zweiten Cluster mit demselben Namen, denselben Schlüsseln und einer veralteten Konfiguration.
wrongCauses:
  no-quorum: Der bestehende Cluster hatte kein Quorum.
  link-address: Dem Node fehlte eine Link-Adresse.
  version: Der Node hatte eine zu alte Version.
