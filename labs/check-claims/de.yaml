title: Behauptungen mit Manpages prüfen
intro: Wenn sich Quellen widersprechen, entscheidet die Manpage auf Ihrem Node. Sie prüfen damit drei Behauptungen aus Blogs und Foren.
onHardware: Die Manpages des Simulators sind gekürzt und neu formuliert. Ein echter Node hat die Originale; `man -k WORT` findet sie per Stichwort.
steps:
  attach:
    title: „attach ist nur für Mirrors“
    task: Auf PMX1 ist der Pool r1 ein RAIDZ1. Ein Blog behauptet, `zpool attach` funktioniere nur bei Mirrors. Lesen Sie `man zpool-attach`, und vergleichen Sie mit `zfs version`.
    hints:
      - Lesen Sie in `man zpool-attach` den zweiten Absatz der Beschreibung. Mit `q` schließen Sie die Seite.
    questions:
      widen:
        question: Was geschieht auf diesem Node bei `zpool attach r1 raidz1-0 /root/f3`?
        options:
          widens:
            text: Das RAIDZ bekommt eine vierte Disk.
            why: Die Manpage beschreibt das, und der Node hat OpenZFS 2.3 oder neuer.
          refuses:
            text: ZFS lehnt ab.
            why: Bis OpenZFS 2.2 war es so. Sehen Sie nach, welche Version hier läuft.
          single:
            text: Neben dem RAIDZ steht danach eine einzelne Disk.
            why: Das wäre `zpool add -f`.
    done: Der Blog hatte recht, als er geschrieben wurde. Für die Version auf diesem Node gilt er aber nicht mehr.
  patience:
    title: „ha-manager reagiert nicht“
    task: Ein Forenbeitrag rät zum Neustart des Nodes, wenn `ha-manager migrate` nach fünf Sekunden nichts bewirkt hat. Der HA-Master bearbeitet Aufträge aber in Runden. Lesen Sie in `man ha-manager` nach, wie lange eine dauert.
    hints:
      - Öffnen Sie `man ha-manager`. Zum Suchen tippen Sie `/round` und drücken die Eingabetaste.
    questions:
      round:
        question: Nach wie vielen Sekunden hat der HA-Master einen Auftrag spätestens gelesen?
        why: Der Master liest die Aufträge einmal pro Runde. Der Node des Gasts braucht dann bis zu einer weiteren, um den Auftrag auszuführen.
        errors:
          at-once: Der Befehl kehrt sofort zurück, aber der HA-Master hat den Auftrag dann noch nicht gelesen.
    done: Der Befehl reiht nur einen Auftrag ein. Eine kurze Wartezeit ist also normal und kein Grund für einen Neustart.
  tie:
    title: „Bei Gleichstand würfelt das QDevice“
    task: Laut einem anderen Beitrag entscheidet der Zufall, wer die Stimme bekommt, wenn beide Nodes nur noch das QDevice erreichen. Schlagen Sie die Regel `ffsplit` in `man corosync-qdevice` nach. Schalten Sie dann beide Corosync-Switches aus und prüfen Sie `pvecm status`.
    predict:
      question: Welcher Node wird Quorum haben, wenn beide nur noch das QDevice erreichen?
      options:
        first: PMX1
        second: PMX2
        neither: Keiner
      why: Das QDevice gibt seine Stimme genau einer Seite. Dieser Node hat zwei von drei Stimmen und behält das Quorum.
    goals:
      apart: Die Nodes sind getrennt und das QDevice hat entschieden
    warnings:
      no-tie: "Das ist kein Gleichstand: Beide Nodes müssen laufen und das QDevice erreichen. Setzen Sie den Schritt zurück und schalten Sie nur die beiden Corosync-Switches aus."
    buttons:
      switch-off corosync0: Switch „Corosync 1“ ausschalten
      switch-off corosync1: Switch „Corosync 2“ ausschalten
    hints:
      - "`ffsplit` steht für „fifty-fifty split“: Der Cluster ist in zwei gleich große Hälften zerfallen."
      - Suchen Sie in `man corosync-qdevice` mit `/ffsplit`. Vergleichen Sie auf beiden Nodes die Zeile „Quorate“ von `pvecm status`.
    questions:
      winner:
        question: Was entscheidet laut Manpage einen solchen Gleichstand?
        why: Das steht im Absatz zu `ffsplit`. Er nennt auch die Option `tie_breaker`, mit der Sie die Regel ändern.
        options:
          chance: Der Zufall
          lowest:
            text: Die niedrigste Node-ID
            why: In der Voreinstellung bekommt die Seite mit der niedrigsten Node-ID die Stimme. Die Option `tie_breaker` ändert diese Regel.
          fastest: Die schnellere Antwort
    done: Die Behauptung ist falsch. Sooft Sie den Test auch wiederholen, bekommt derselbe Node die Stimme.
