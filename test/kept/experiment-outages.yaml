name: Which power losses take us down?
ensemble: { servers: 3 }
outages: [power]
