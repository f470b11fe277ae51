/** The help that `quorum check-history` and its MCP tool share. */

export const HISTORY_FILE_FORMAT_HELP = `Jepsen's EDN, JSON or log format, or one JSON operation per line:
  {"process":"c1","f":"write","key":"x","value":1,"outcome":"ok","invoke":0,"return":10}
  f for a register: read or write. A cas-register also has cas, with the value [expected, new].
  f for a queue: enqueue or dequeue (null if empty). For a map: get (null if missing), put, or append.
  f for a mutex: acquire or release. For a multi-register: txn, with a value such as [["read","x",1],["write","y",2]].
  f for a transaction: txn, with a value such as [["r","x",[1]],["append","x",2]] or [["r","x",1],["w","x",2]].
  value: any JSON. append concatenates strings and adds any other value to a list.
  outcome: ok, fail, or unknown.
  invoke, return: timestamps in any unit. return is null if the call never returned.
A process makes one call at a time. Calls from different processes that share a timestamp count as concurrent.`;

export const INITIAL_VALUE_HELP =
  'as JSON (default: 0 for a register or cas-register in JSON Lines, otherwise nil or empty)';
