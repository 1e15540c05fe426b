/* What the files of weak points are made from: the document, the heat map and the data. */
#include "reports/weak_points/report.h"
