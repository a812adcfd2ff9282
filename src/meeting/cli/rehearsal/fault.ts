/** A problem that would hinder a real meeting. The message names it and the remedy. */
export class Fault extends Error {}
