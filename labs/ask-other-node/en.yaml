title: Investigate an outage from the other node
intro: As in the lesson, your bookmark for `https://pmx1:8006` fails, and users have been calling for more than five minutes. This cluster has only two nodes. Find out what you can still see and do from PMX2.
onHardware: You see the same at `https://pmx2:8006`. For the first five minutes, the VMs of a failed node keep their green arrows and the status `running`. Keep a bookmark for every node.
steps:
  who:
    title: Check the VMs from PMX2
    task: "PMX1 is off. On PMX2, look up the status of all VMs in the cluster. Then try to change the notes (`description`) of VM 101, which runs on PMX2. In the terminal: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E \"name|node|status\"` and `qm set 101 --description test`"
    predict:
      question: "Which will work without PMX1: listing the VMs, or changing one?"
      options:
        both: Both
        reads: Only the list
        neither: Neither
      why: PMX2 can read its own copy of `/etc/pve`. To write to it, PMX2 needs quorum, even for its own VM.
    hints:
      - The web interface shows the status as a sign on each VM’s icon. In the terminal, each VM has a `status` line below its `node` line.
      - 'On PMX2: `pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"`, then `qm set 101 --description test`'
    questions:
      hit:
        question: Which status does PMX2 report for the two VMs of PMX1?
        why: "Look for a question mark on the icons, or read the lines below `node: PMX1`. PMX2 cannot tell whether that node is off or only unreachable."
        options:
          running: "`running`"
          stopped: "`stopped`"
          unknown:
            text: "`unknown`"
            why: PMX2 cannot tell whether PMX1 is off or only unreachable, so it does not know the state of its VMs.
      write:
        question: Which error do you get when you change VM 101?
        why: Read the end of the message. Writing to `/etc/pve` requires quorum, although the message does not say so.
        options:
          accepted: None, the change is saved
          locked: "`VM is locked`"
          denied:
            text: "`Permission denied`"
            why: Writing to `/etc/pve` requires quorum, although the message does not say so.
    done: PMX2 can list the VMs of PMX1 because it has its own copy of `/etc/pve`. But with one vote out of two, it may not change anything there.
  back:
    title: Restart VM 100
    task: Power on PMX1. Once it has booted, start VM 100 (erp) there. You can do this from PMX2, in its web interface or with `qm start` over SSH.
    hints:
      - VM 100 does not start by itself, because it is not set to start at boot (`onboot`).
      - "`ssh PMX1 qm start 100`, as soon as PMX1 is up."
    done: The web interface of any node forwards a request to the node that owns the guest. As with SSH, that node must be running.
