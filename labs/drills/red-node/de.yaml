title: Ein Node hat ein rotes Kreuz
intro: Seit der Wartung fehlt einer von drei Nodes im Cluster.
from: Helpdesk
steps:
  ticket:
    task: Seit dem Wartungsfenster zeigt die Weboberfläche {c} mit einem roten Kreuz. VM {vm2} (`{vm2Name}`) ist dort nicht wieder gestartet. Der Kollege, der die Wartung gemacht hat, ist im Urlaub.
    hints:
      - 'Prüfen Sie auf {c} der Reihe nach `pve-cluster`, `corosync` und das Netzwerk. Wenn ein Dienst aufgibt, nennt sein Log den Grund. Beginnen Sie mit dem ersten (`{c}# journalctl -b -u pve-cluster`).'
variants:
  old-config:
    label: Seine Corosync-Konfiguration war veraltet.
    cause: '`corosync.conf` wurde geändert, während {c} aus war. Corosync beendet sich, wenn die anderen Nodes bei seinem Start eine neuere Version der Datei haben.'
    fix: Kopieren Sie die aktuelle Datei von einem anderen Node nach `/etc/corosync/` und starten Sie Corosync neu.
    trap: Bekommt die alte Datei eine höhere Versionsnummer als die der anderen Nodes, läuft Corosync, aber mit anderen Einstellungen als im übrigen Cluster.

  new-addresses:
    label: Seine Corosync-Adressen waren geändert.
    cause: '{c} hat in beiden Corosync-Netzen neue Adressen bekommen, in `corosync.conf` stehen aber noch die alten.'
    fix: Tragen Sie in `/etc/network/interfaces` wieder die alten Adressen ein, oder passen Sie `corosync.conf` an. Ändern Sie künftig einen Link nach dem anderen.
    trap: 'Wer {c} entfernt, um ihn neu aufzunehmen, macht aus zwei falschen Adressen eine Neuinstallation: Ein Node mit Gästen kann nicht beitreten.'

  loopback-name:
    label: Sein Name zeigte auf die falsche Adresse.
    cause: In `/etc/hosts` zeigte der Name {c} auf eine Loopback-Adresse. Deshalb startete `pve-cluster` nicht, und `/etc/pve` blieb leer.
    fix: Tragen Sie wieder {cIp} ein und starten Sie `pve-cluster`, dann die VM.
    trap: '`/etc/pve` ist nicht gelöscht, sondern nicht eingehängt. Dateien, die Sie dort anlegen, blockieren den Mountpoint.'
wrongCauses:
  wrong-key: Sein Corosync-Schlüssel passte nicht mehr.
  cables: Seine Corosync-Kabel waren gezogen.
  root-full: Sein Root-Dateisystem war vollgelaufen.
