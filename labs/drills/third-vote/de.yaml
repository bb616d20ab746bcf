title: Die dritte Stimme fehlt
intro: Alles läuft, doch der Cluster zählt nur zwei Stimmen.
from: IT-Leitung
steps:
  ticket:
    task: 'Laut Betriebshandbuch hat unser Cluster drei Stimmen: {a}, {b} und das QDevice auf `{qdevice}` ({qdeviceIp}). Das neue Monitoring zählt nur zwei. Bitte bringen Sie das vor dem Patchday in Ordnung.'
    hints:
      - 'Klären Sie, ob das QDevice gar nicht eingerichtet ist oder nur nicht abstimmt (`{a}# pvecm status`). Prüfen Sie dann beide Seiten: `corosync-qdevice` auf den Nodes und `corosync-qnetd` auf `{qdevice}`.'
variants:
  qnetd-disabled:
    label: Der Dienst auf dem QDevice-Host war aus.
    cause: '`corosync-qnetd` war auf `{qdevice}` deaktiviert und ist nach einem Neustart nicht mehr angelaufen.'
    fix: Starten und aktivieren Sie den Dienst. Die Nodes verbinden sich von selbst wieder.
    trap: &trap Ein Neustart „zur Sicherheit“ nimmt dem Cluster die zweite Stimme. Der andere Node verliert das Quorum. Dauert das länger als eine Minute, startet sein Watchdog ihn samt HA-Gästen neu.

  certificates-deleted:
    label: Die Zertifikate der Nodes waren gelöscht.
    cause: Auf beiden Nodes wurde die Zertifikatsdatenbank des QDevice gelöscht. Ohne sie startet `corosync-qdevice` nicht.
    fix: Entfernen Sie das QDevice und richten Sie es neu ein, während beide Nodes laufen.
    trap: *trap

  package-missing:
    label: Auf einem Node fehlte ein Paket.
    cause: Das Setup des QDevice ist abgebrochen, weil auf {b} das Paket `corosync-qdevice` fehlte.
    fix: Installieren Sie das Paket auf jedem Node und wiederholen Sie das Setup. `--force` brauchen Sie nur, wenn es meldet, dass der Zertifikatsspeicher schon angelegt ist.
    trap: &trap2 Ein von Hand geschriebener Abschnitt `device` erhöht nur die erwarteten Stimmen. Ohne die Zertifikate aus dem Setup stimmt das QDevice nie ab.

  no-root-login:
    label: Der QDevice-Host sperrte root per SSH aus.
    cause: Das QDevice wurde nie eingerichtet. Das Setup meldet sich als root an `{qdevice}` an, und dort ist das verboten.
    fix: Erlauben Sie die Anmeldung als root für die Dauer des Setups. Im Betrieb braucht das QDevice kein SSH.
    trap: *trap2
wrongCauses:
  firewall: Eine Firewall sperrte den Port des QDevice.
  wrong-address: Die Nodes hatten eine falsche QDevice-Adresse.
