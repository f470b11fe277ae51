/** The words that may stand around a figure. A word that is in no list is reported, because it could change the meaning. */

const splitPhrases = (phrases: string): string[] => phrases.trim().split(/\s*,\s*/);
const splitWords = (words: string): string[] => words.trim().split(/\s+/);

/** These say only that the figure is an estimate or an answer. They may come before or after it. */
export const HEDGES = splitPhrases(`
  ~, ±, + -, + / -, ≈, ≃, ≅, =, about, around, approximately, approximate, approx, appx, aprox, roughly, circa, ca, abt, est, estimated,
  exactly, nearly, almost, maybe, perhaps, probably, like, say, only, just, some, ish, odd, ballpark, or so, give or take,
  more or less, close to, on the order of, in the order of, order of, something like, somewhere, just under, just over,
  a little under, a little over, a bit under, a bit over, slightly under, slightly over, it is, it's, its, that is, that's,
  the answer is, answer is, answer, i think, i guess, i'd say, let's say, call it, total, in total, a total of, overall,
  average, avg, on average, peak, at peak, at the peak, sustained`);

/** A limit that includes its figure, which is how people answer a question about a minimum or a maximum. */
export const INCLUSIVE_BOUNDS = splitPhrases(`
  at least, at most, up to, upto, no more than, minimum, maximum, max, or more, or less, or fewer, ≥, ≤, > =, < =`);

/** A limit that leaves its figure out names no figure at all. */
export const EXCLUSIVE_BOUNDS = splitPhrases(
  'less than, fewer than, more than, greater than, under, over, below, above, sub, <, >',
);

/** What a measure may be of, as in `200 ms latency` or `5 TB of data`. */
export const SUBJECTS = new Set(
  splitWords(`
    availability bandwidth budget cache capacity cost data delay disk downtime egress ingress latency load memory ram rate
    p50 p90 p95 p99 rtt size sla slo space ssd storage throughput time timeout traffic ttl uptime`),
);

/** What a system's design counts, in the singular. */
export const COUNTED_THINGS = new Set(
  splitWords(`
    account attempt booking bucket call click client cluster comment conn connection consumer copy core cpu customer dau
    device disk doc document download driver email entry error event failure file follower gpu hit host id image impression
    insert instance item job key like line link log login lookup machine mau message metric msg node notification object op
    operation order packet page pageview partition payment people person photo pod post query read record redirect region
    replica req request retry ride row search server session shard signup sms subscriber task thread ticket token
    transaction trip tweet tx txn update upload url user vcpu video view visit visitor vm vote worker write`),
);

/** These narrow what is counted, as in `2M active users`. */
export const QUALIFIERS = new Set(
  splitWords('active api concurrent database db http new open registered simultaneous unique web'),
);

/** The words of figures in German, French, Portuguese, Spanish and Italian, without accents, by their English word. */
const FOREIGN_WORDS = {
  about: 'etwa ungefahr rund environ cerca aproximadamente uns umas unos unas alrededor',
  of: "de d' di",
  per: 'pro par por je al ao am',
  and: 'und et',
  to: 'bis',
  one: 'ein eine eins un une um uma uno una',
  two: 'zwei deux dois duas dos',
  three: 'drei trois tres',
  four: 'vier quatre quatro cuatro',
  five: 'funf cinq cinco',
  ten: 'zehn dix dez diez',
  half: 'halbe demi demie meio meia medio media',
  'one and a half': 'anderthalb eineinhalb',
  hundred: 'hundert cem cien',
  thousand: 'tausend tsd mille mila',
  million: 'mio millionen milhao milhoes mi millon millones milione milioni',
  bn: 'mrd md mds milliarde milliarden milliard milliards bilhao bilhoes bi miliardo miliardi',
  trillion: 'billionen trilhao trilhoes',
  ms: 'millisekunde millisekunden milliseconde millisecondes milissegundo milissegundos milisegundos',
  second: 'sek sekunde sekunden seconde secondes seg segundo segundos',
  minute: 'minuten minuto minutos',
  hour: 'std stunde stunden heure heures hora horas',
  day: 'tag tage tagen j jour jours dia dias giorno',
  week: 'woche wochen semaine semaines semana semanas',
  month: 'monat monate monaten mois mes meses',
  year: 'jahr jahre jahren ans annee annees ano anos',
  daily: 'taglich',
  monthly: 'monatlich mtl mensais',
  percent: 'prozent pourcent pourcents',
  hundredth: 'cento ciento',
  times: 'mal fach fois vezes veces',
  bytes: 'octet octets',
  dollars: 'dolares',
  users: 'nutzer benutzer utilisateur utilisateurs usuario usuarios utenti',
  requests:
    'anfrage anfragen aufrufe zugriffe requete requetes requisicao requisicoes acessos peticiones solicitudes',
  messages: 'nachrichten mensagens mensajes',
};

export const TRANSLATIONS: ReadonlyMap<string, string> = new Map(
  Object.entries(FOREIGN_WORDS).flatMap(([english, words]) =>
    splitWords(words).map((word) => [word, english] as const),
  ),
);

/** English that is short for several words. */
export const EXPANSIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    once: 'one times',
    twice: 'two times',
    double: 'two times',
    thrice: 'three times',
    triple: 'three times',
    tenfold: 'ten times',
    pa: 'per year',
    pcm: 'per month',
    ps: 'per second',
    lpa: 'lakh per year',
  }),
);
