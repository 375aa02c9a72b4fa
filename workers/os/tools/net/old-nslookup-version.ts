/** The version in the executable of BusyBox's older nslookup. */
export const oldNslookupVersion = '1.28'
