title: Den Ausfall vom anderen Node aus klären
intro: Wie in der Lektion führt Ihr Lesezeichen für `https://pmx1:8006` ins Leere, und seit über fünf Minuten rufen die Anwender an. Dieser Cluster hat nur zwei Nodes. Finden Sie heraus, was Sie von PMX2 aus noch sehen und tun können.
onHardware: Dasselbe sehen Sie unter `https://pmx2:8006`. In den ersten fünf Minuten behalten die VMs eines ausgefallenen Nodes ihre grünen Pfeile und den Status `running`. Legen Sie für jeden Node ein Lesezeichen an.
steps:
  who:
    title: Die VMs von PMX2 aus prüfen
    task: "PMX1 ist aus. Sehen Sie auf PMX2 den Status aller VMs im Cluster nach. Versuchen Sie dann, die Hinweise (`description`) von VM 101 zu ändern, die auf PMX2 läuft. Im Terminal: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E \"name|node|status\"` und `qm set 101 --description test`"
    predict:
      question: "Was wird ohne PMX1 funktionieren: die VMs auflisten oder eine ändern?"
      options:
        both: Beides
        reads: Nur die Liste
        neither: Keins von beidem
      why: PMX2 kann seine eigene Kopie von `/etc/pve` lesen. Zum Schreiben braucht er Quorum, auch für seine eigene VM.
    hints:
      - Die Weboberfläche zeigt den Status als Zeichen am Symbol jeder VM. Im Terminal steht bei jeder VM die Zeile `status` unter der Zeile `node`.
      - 'Auf PMX2: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"`, dann `qm set 101 --description test`'
    questions:
      hit:
        question: Welchen Status meldet PMX2 für die beiden VMs von PMX1?
        why: "Achten Sie auf ein Fragezeichen an den Symbolen oder lesen Sie die Zeilen unter `node: PMX1`. PMX2 kann nicht erkennen, ob dieser Node aus oder nur unerreichbar ist."
        options:
          running: "`running`"
          stopped: "`stopped`"
          unknown:
            text: "`unknown`"
            why: PMX2 kann nicht erkennen, ob PMX1 aus oder nur unerreichbar ist, und kennt deshalb den Zustand seiner VMs nicht.
      write:
        question: Welcher Fehler erscheint, wenn Sie VM 101 ändern?
        why: Lesen Sie das Ende der Meldung. Schreiben in `/etc/pve` setzt Quorum voraus, auch wenn die Meldung das nicht sagt.
        options:
          accepted: Keiner, die Änderung wird gespeichert
          locked: "`VM is locked`"
          denied:
            text: "`Permission denied`"
            why: Schreiben in `/etc/pve` setzt Quorum voraus, auch wenn die Meldung das nicht sagt.
    done: PMX2 kann die VMs von PMX1 auflisten, weil er eine eigene Kopie von `/etc/pve` hat. Mit einer von zwei Stimmen darf er darin aber nichts ändern.
  back:
    title: VM 100 wieder starten
    task: Schalten Sie PMX1 ein. Starten Sie nach dem Booten dort VM 100 (erp). Das geht auch von PMX2 aus, in dessen Weboberfläche oder per SSH mit `qm start`.
    hints:
      - VM 100 startet nicht von selbst, weil der Start beim Booten (`onboot`) nicht eingeschaltet ist.
      - "`ssh PMX1 qm start 100`, sobald PMX1 läuft."
    done: Die Weboberfläche jedes Nodes leitet eine Anfrage an den Node weiter, dem der Gast gehört. Wie bei SSH muss dieser Node dafür laufen.
