title: Den Ausfall vom anderen Node aus klären
intro: Das Telefon klingelt, und `https://pmx1:8006` antwortet nicht. Arbeiten Sie von PMX2 aus.
onHardware: Dasselbe sehen Sie unter `https://pmx2:8006`. Legen Sie sich heute Lesezeichen für alle Nodes an.
steps:
  who:
    title: Die VMs von PMX2 aus prüfen
    task: 'PMX1 ist aus. Listen Sie auf PMX2 die VMs des Clusters auf: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"`. Versuchen Sie dann, die VM auf PMX2 zu ändern: `qm set 101 --description test`'
    predict:
      question: Welcher der beiden Befehle wird ohne PMX1 funktionieren?
      options:
        both: Beide
        reads: Nur die Liste
        neither: Keiner
      why: PMX2 kann seine eigene Kopie von `/etc/pve` lesen. Zum Schreiben braucht er Quorum, auch für seine eigene VM.
    hints:
      - In der Liste folgt der `status` jeder VM auf ihren `node`.
      - 'Auf PMX2: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"`, dann `qm set 101 --description test`'
    questions:
      hit:
        question: Welchen Status meldet PMX2 für die beiden VMs von PMX1?
        why: "Lesen Sie die Zeilen unter `node: PMX1`. PMX2 kann nicht erkennen, ob dieser Node aus oder nur unerreichbar ist."
        options:
          running: "`running`"
          stopped: "`stopped`"
          unknown: "`unknown`"
      write:
        question: Was gibt `qm set` aus?
        why: Lesen Sie das Ende der letzten Zeile. Schreiben in `/etc/pve` setzt Quorum voraus, auch wenn die Meldung das nicht sagt.
        options:
          accepted: Nur `update VM 101`
          locked: "`VM is locked`"
          denied: "`Permission denied`"
    done: "PMX2 braucht dafür PMX1 nicht: Die Zuordnung der Gäste steht in `/etc/pve`, und davon hat jeder Node eine Kopie."
  back:
    title: VM 100 wieder starten
    task: Schalten Sie PMX1 ein. Starten Sie nach dem Booten dort VM 100 (erp) mit `qm start`. Per SSH geht das auch von PMX2 aus.
    hints:
      - "VM 100 startet nicht von selbst: Niemand hat `onboot` gesetzt."
      - "`ssh PMX1 qm start 100`, sobald PMX1 oben ist."
    done: Auch die Weboberfläche leitet Anfragen an den zuständigen Node weiter. In beiden Fällen muss PMX1 laufen.
